//go:build e2e

package e2e

import (
	"context"
	"errors"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"
)

// action is one of the steps that tab.run takes. It has no result, so that steps of any kind can follow each other.
type action = chromedp.Action[chromedp.Void]

// into stores the result of an action.
func into[T any](result *T, get chromedp.Action[T]) action {
	return chromedp.Func(func(ctx context.Context, t *chromedp.Target) (err error) {
		*result, err = get(ctx, t)
		return err
	})
}

// execute runs a script in the page.
func execute(script string, options ...chromedp.EvaluateOption) action {
	return chromedp.Evaluate[chromedp.Void](script, options...)
}

// evaluate stores the value of an expression. For null, that is the zero value.
func evaluate[T any](expression string, value *T, options ...chromedp.EvaluateOption) action {
	return chromedp.Func(func(ctx context.Context, t *chromedp.Target) (err error) {
		if *value, err = chromedp.Evaluate[T](expression, options...)(ctx, t); errors.Is(err, chromedp.ErrJSNull) {
			return nil
		}
		return err
	})
}

// awaited makes an evaluation wait for a promise.
var awaited = chromedp.EvalAwaitPromise

// send sends a command of the DevTools protocol, and ignores its result.
func send[P, R any](command cdp.Command[P, R], params P) action {
	return chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		_, err := cdp.Call(ctx, t, command, params)
		return err
	})
}

func downloadTo(dir string) action {
	return send(browser.SetDownloadBehavior, browser.SetDownloadBehaviorParams{
		Behavior: browser.SetDownloadBehaviorBehaviorAllow, DownloadPath: dir,
	})
}

// preferring sets a feature of media queries, such as prefers-reduced-motion.
func preferring(feature, value string) action {
	return send(emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
		Features: []*emulation.MediaFeature{{Name: feature, Value: value}},
	})
}

// onNetwork applies some conditions to all requests of a page.
func onNetwork(conditions network.Conditions) action {
	return send(network.EmulateNetworkConditionsByRule, network.EmulateNetworkConditionsByRuleParams{
		MatchedNetworkConditions: []*network.Conditions{&conditions},
	})
}

// offline makes every request fail, and tells the page that it is offline.
func offline() action {
	const unlimited = -1
	return chromedp.Steps(
		onNetwork(network.Conditions{Offline: true, DownloadThroughput: unlimited, UploadThroughput: unlimited}),
		send(network.OverrideNetworkState, network.OverrideNetworkStateParams{
			Offline: true, DownloadThroughput: unlimited, UploadThroughput: unlimited,
		}))
}
