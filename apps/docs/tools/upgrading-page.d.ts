/** The types of `upgrading-page.js`. */
export const page: string;
export function upgradeSteps(version: string): string;
export function upgradingPage(): string;
