/** The page of all commands, from their definitions. */
export declare const commandsPage: string;
export declare function commandsText(): string;
