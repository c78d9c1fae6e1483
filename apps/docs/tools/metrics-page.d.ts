/** The page of all metrics, from their definitions. */
export declare const metricsPage: string;
export declare function metricsText(): string;
