/**
 * `npm run faults -- [--power-cuts N]`: members on failing disks and networks, with N power cuts.
 */
const at = process.argv.indexOf("--power-cuts");
process.env.COPSE_POWER_CUTS = at < 0 ? "20" : process.argv[at + 1];
process.argv = [...process.argv.slice(0, 2), "e2e/storage/faults", "e2e/operations/faults"];
await import("./test.js");
