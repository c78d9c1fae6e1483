/** Makes the writes of a member's log hang, until the returned process ends. It needs root. */
import { Process } from "./processes.ts";

const slow = ["-e", "trace=pwrite64", "-e", "inject=pwrite64:delay_enter=600s"];

export async function hang({ child }: Process): Promise<Process> {
  const tracer = new Process("strace", ["-f", "-p", `${child.pid}`, "-o", "/dev/null", ...slow]);
  await tracer.printed(/attached/);
  return tracer;
}
