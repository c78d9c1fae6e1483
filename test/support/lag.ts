/**
 * Finds tests that are green only by chance. A test sees the product through several channels:
 * sockets, the output of processes, the events of pages. No order holds between two of them, but
 * one is nearly always first. `COPSE_LAG=output,pages,sockets` makes the named channels late.
 *
 * A socket or pipe keeps its own order, with its end and its errors.
 */
import type { ChildProcess } from "node:child_process";
import { subscribe } from "node:diagnostics_channel";
import type { EventEmitter } from "node:events";
import { Socket } from "node:net";
import type { Readable } from "node:stream";
import type { Page } from "playwright";

const late = new Set(process.env["COPSE_LAG"]?.split(","));
const outputMs = 200;
const pageMs = 500;
const socketMs = 20;
/** A test may replace the global one. */
const later = setTimeout;

function delay(stream: Readable, ms: number): void {
  const push = stream.push.bind(stream);
  const destroy = stream.destroy.bind(stream);
  stream.push = (chunk) => {
    later(() => {
      if (stream.destroyed) return;
      push(chunk);
      // Only a read emits the end.
      stream.read(0);
    }, ms);
    return stream.readableLength < stream.readableHighWaterMark;
  };
  stream.destroy = (error?: NodeJS.ErrnoException) => {
    if (error?.syscall !== "read") return destroy(error);
    later(() => destroy(error), ms);
    return stream;
  };
}

export function delayEvents(page: Page): void {
  if (!late.has("pages")) return;
  const events = page as unknown as EventEmitter;
  const emit = events.emit.bind(events);
  events.emit = (name: string, ...values) => {
    if (!["pageerror", "console", "requestfailed"].includes(name)) return emit(name, ...values);
    later(() => emit(name, ...values), pageMs);
    return true;
  };
}

if (late.has("output"))
  subscribe("child_process", (message) => {
    const { process: child } = message as { process: ChildProcess };
    child.once("spawn", () => {
      // These tools answer thousands of requests through their output.
      if (/esbuild|chrom/.test(child.spawnfile)) return;
      for (const pipe of [child.stdout, child.stderr]) if (pipe) delay(pipe, outputMs);
    });
  });

if (late.has("sockets")) {
  const { connect } = Socket.prototype;
  Socket.prototype.connect = function (this: Socket, ...given: unknown[]) {
    // Equal delays would keep the usual order.
    if (Math.random() < 0.5) delay(this, socketMs);
    return Reflect.apply(connect, this, given);
  };
}
