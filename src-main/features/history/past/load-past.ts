import type { Past, Ports } from './past.ts'

/** Loads the code of "Go back in time" at its first use, so that a start does not pay for it. A phone's worker is built without it. */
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
      () => undefined, // the caller of `load` has received the error
    )
  }
}
