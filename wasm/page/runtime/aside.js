// Where there is no graphics card the processor paints the stage, which takes longer than a frame, and the browser waits for it
// whenever it puts the page together: nothing answers meanwhile. There the stage is painted aside, and fetched when it is done.

export class Aside {
  // Pictures are shown by paint, as painter in host.js returns it.
  constructor(paint) {
    this.paint = paint;
  }

  // take has all that is meant for the canvas of a context painted into a buffer.
  take(gl) {
    this.gl = gl;
    gl.canvas.style.visibility = "hidden";
    this.buffer = gl.createFramebuffer();
    this.surface = gl.createRenderbuffer();
    this.copy = gl.createBuffer();
    const bind = gl.bindFramebuffer.bind(gl), flush = gl.flush.bind(gl);
    gl.bindFramebuffer = (target, to) => {
      bind(target, to ?? this.buffer);
      if (to) return;
      this.touched = true;
      this.fit();
    };
    gl.flush = () => { // ends every picture
      if (this.touched) this.read();
      flush();
    };
  }

  // fit makes the buffer, which is bound, as large as the canvas.
  fit() {
    const { gl } = this, { width, height } = gl.canvas;
    if (width === this.width && height === this.height) return;
    Object.assign(this, { width, height });
    const before = gl.getParameter(gl.RENDERBUFFER_BINDING);
    gl.bindRenderbuffer(gl.RENDERBUFFER, this.surface);
    gl.renderbufferStorage(gl.RENDERBUFFER, gl.RGBA8, width, height);
    gl.framebufferRenderbuffer(gl.FRAMEBUFFER, gl.COLOR_ATTACHMENT0, gl.RENDERBUFFER, this.surface);
    gl.bindRenderbuffer(gl.RENDERBUFFER, before);
  }

  copying(work) {
    this.gl.bindBuffer(this.gl.PIXEL_PACK_BUFFER, this.copy);
    work();
    this.gl.bindBuffer(this.gl.PIXEL_PACK_BUFFER, null);
  }

  // read asks for the pixels of a picture, without waiting for them.
  read() {
    const { gl, width, height } = this;
    this.touched = false;
    this.copying(() => {
      gl.bufferData(gl.PIXEL_PACK_BUFFER, 4 * width * height, gl.STREAM_COPY);
      gl.readPixels(0, 0, width, height, gl.RGBA, gl.UNSIGNED_BYTE, 0);
    });
    gl.deleteSync(this.reading?.done ?? null);
    this.reading = { width, height, done: gl.fenceSync(gl.SYNC_GPU_COMMANDS_COMPLETE, 0) };
  }

  // busy reports whether a picture is still being painted.
  get busy() {
    const { gl, reading } = this;
    return reading !== undefined && gl.getSyncParameter(reading.done, gl.SYNC_STATUS) === gl.UNSIGNALED;
  }

  // show shows the latest picture, if there is a new one. It blocks while that is being painted.
  show() {
    if (!this.reading) return;
    const { gl, reading: { width, height, done } } = this, size = 4 * width * height;
    if (this.picture?.length !== size) Object.assign(this, { bytes: new Uint8ClampedArray(size), picture: new Uint8ClampedArray(size) });
    const { bytes, picture } = this;
    gl.deleteSync(done);
    this.copying(() => gl.getBufferSubData(gl.PIXEL_PACK_BUFFER, 0, bytes));
    this.reading = undefined;
    for (let y = 0; y < height; y++) turn(bytes, (height - 1 - y) * width, picture, y * width, width);
    if (!gl.isContextLost()) this.paint(picture, width, height);
  }

  // clear takes away the picture, which is not of what there is to be seen any more.
  clear() {
    this.paint(new Uint8ClampedArray(4), 1, 1);
  }
}

// turn copies a row, for WebGL begins with the last one, and takes the opacity out of its colours, which those of WebGL are multiplied
// by. Most pixels are looked at once and as a whole.
function turn(from, first, to, at, width) {
  to.set(from.subarray(4 * first, 4 * (first + width)), 4 * at);
  const pixels = new Int32Array(to.buffer, 4 * at, width), opaque = 0xff << 24;
  for (let i = 0; i < width; i++) {
    const pixel = pixels[i];
    if (pixel === 0 || (pixel < 0 && pixel >= opaque)) continue;
    const part = 255 / (pixel >>> 24);
    for (let c = 4 * (at + i), end = c + 3; c < end; c++) to[c] *= part;
  }
}
