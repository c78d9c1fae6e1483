/**
 * React Native's `AbortSignal` has no `reason` and no `throwIfAborted`. Sessions and recipes need
 * both, also on the signals of their callers, so they are added as the standard defines them.
 */
export function completeAbortSignals(): void {
  const signals: Partial<AbortSignal> = AbortSignal.prototype;
  if (signals.throwIfAborted !== undefined) return;
  signals.throwIfAborted = function (this: AbortSignal) {
    if (this.aborted) throw this.reason;
  };
  if ("reason" in signals) return;
  const reasons = new WeakMap<AbortSignal, unknown>();
  Object.defineProperty(signals, "reason", {
    configurable: true,
    get() {
      return reasons.get(this);
    },
  });
  const { abort } = AbortController.prototype;
  AbortController.prototype.abort = function (
    reason = Object.assign(new Error("aborted"), { name: "AbortError" }),
  ) {
    if (!reasons.has(this.signal)) reasons.set(this.signal, reason);
    abort.call(this);
  };
}
