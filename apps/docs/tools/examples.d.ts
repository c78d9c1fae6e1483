/** The types of `examples.js`. */
export function pagesIn(folder?: string): string[];
export function withCurrentExamples(page: string): string;
