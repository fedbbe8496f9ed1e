import { printableField, printableJson, printableText } from './printable.ts'

export interface OutputStream {
  readonly isTTY?: boolean
  readonly columns?: number
  write(text: string): unknown
}

export interface Streams {
  readonly stdout: OutputStream
  readonly stderr: OutputStream
  /** Whether standard output goes straight into a file, where no terminal can follow. */
  isStdoutFile(): boolean
}

/** Everything that a command prints passes through here. Results go to standard output, all else to standard error. */
export class Output {
  readonly streams: Streams
  readonly isJson: boolean

  constructor(streams: Streams, isJson: boolean) {
    this.streams = streams
    this.isJson = isJson
  }

  get isTerminal(): boolean {
    return this.streams.stdout.isTTY === true
  }

  /** Prints `data` with `--json`, else the lines. */
  result(data: unknown, lines: readonly string[]): void {
    if (this.isJson) this.streams.stdout.write(`${printableJson(data)}\n`)
    else if (lines.length > 0) this.streams.stdout.write(`${printableText(lines.join('\n'))}\n`)
  }

  /** Columns are separated by two spaces on a terminal, and by a tab for other programs. */
  table(data: unknown, rows: readonly (readonly string[])[]): void {
    const separator = this.isTerminal ? '  ' : '\t'
    const line = (row: readonly string[]): string => row.map(printableField).join(separator)
    this.result(data, this.isJson ? [] : rows.map(line))
  }

  /** A note's text. A file gets it byte for byte; so does a pipe if `isRaw`. */
  text(text: string, isRaw: boolean): void {
    const { stdout, isStdoutFile } = this.streams
    if (!this.isTerminal && (isRaw || isStdoutFile())) return void stdout.write(text)
    const printable = printableText(text)
    const needsNewline = this.isTerminal && printable !== '' && !printable.endsWith('\n')
    stdout.write(needsNewline ? `${printable}\n` : printable)
    if (printable !== text && !this.isTerminal) {
      this.notice('Control characters were replaced. Use --raw or --json for the exact text.')
    }
  }

  notice(message: string): void {
    this.streams.stderr.write(`${printableText(message)}\n`)
  }
}
