import type { Past, Ports } from './past.ts'

/** The code is loaded at its first use, so that a start does not pay for it. A phone's worker is built without it. */
export class LazyPast {
  readonly #ports: () => Ports
  #past: Promise<Past> | null = null

  constructor(ports: () => Ports) {
    this.#ports = ports
  }

  load(): Promise<Past> {
    this.#past ??= import('./past.ts').then(({ Past }) => new Past(this.#ports()))
    return this.#past
  }

  close(): void {
    void this.#past?.then(
      (past) => past.close(),
      () => undefined, // its caller got the error
    )
  }
}
