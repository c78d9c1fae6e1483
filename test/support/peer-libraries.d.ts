export function peerLibraries(): NodeJS.Require;
