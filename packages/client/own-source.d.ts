/**
 * Makes the compiler check the fields of each raw request (`RequestBody`). Only our own projects
 * include this file, so users' programs compile with any fields.
 */
declare var copseChecksRequests: true;
