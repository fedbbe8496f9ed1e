import type { DataNotesOption } from '../../../../src-shared/base/data-kind.ts'
import type { WindowId } from '../../../../src-shared/ipc/contract.ts'
import type { DeletedSearchProgress } from '../../../../src-shared/ipc/history.ts'
import type { Log } from '../../../consensus/replica/ports.ts'
import { DeletedSearch, deletedMatchesDefault, type SearchPorts } from './search.ts'

type Ports = SearchPorts & { readonly log: Log }

/** The searches for deleted text: one for each window, which asks for its progress, and those of HTTP requests. */
export class DeletedSearches {
  readonly #ports: Ports
  readonly #byWindow = new Map<WindowId, DeletedSearch>()

  constructor(ports: Ports) {
    this.#ports = ports
  }

  async search(
    query: string,
    limit: number,
    signal?: AbortSignal,
    option?: DataNotesOption,
  ): Promise<DeletedSearchProgress> {
    const search = new DeletedSearch(this.#ports, query, limit, option)
    if (signal?.aborted) search.cancel()
    signal?.addEventListener('abort', () => search.cancel())
    await search.run()
    return search.progress()
  }

  /** Replaces the window's last search. */
  start(window: WindowId, query: string, option?: DataNotesOption): void {
    this.cancel(window)
    const search = new DeletedSearch(this.#ports, query, deletedMatchesDefault, option)
    this.#byWindow.set(window, search)
    search.run().catch((error: unknown) => {
      this.#ports.log.warn(`app: cannot search the history: ${String(error)}`)
    })
  }

  progress(window: WindowId): DeletedSearchProgress | null {
    return this.#byWindow.get(window)?.progress() ?? null
  }

  /** Its matches so far stay. */
  cancel(window: WindowId): void {
    this.#byWindow.get(window)?.cancel()
  }

  end(window: WindowId): void {
    this.cancel(window)
    this.#byWindow.delete(window)
  }
}
