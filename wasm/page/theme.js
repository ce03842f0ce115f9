// An article's only script. It applies the theme that was chosen with the Theme button.

import { applyTheme, takeThemeOfAddress } from "./lib/look.js";

takeThemeOfAddress();
applyTheme();
