/** Log lines contain ids and numbers. The driver decides which levels to keep. */
export interface Logger {
  debug(line: string): void
  info(line: string): void
  warn(line: string): void
  error(line: string): void
}
