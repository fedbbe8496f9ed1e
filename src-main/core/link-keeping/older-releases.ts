/** A release before 0.8.0 neither keeps what its links mean nor repairs what its changes of names redirect. Those links are reported. */
import type { NoteId } from '../../../src-shared/basics/ids.ts'
import type { Applied } from '../../logic/replicated/apply-entry.ts'
import { bundleFormat } from '../../logic/replicated/command-codec.ts'
import { mayChangeLinks, pairLinks, sitesIn } from './anchors.ts'
import { Comparison } from './comparison.ts'
import type { KeptLinks } from './kept-links.ts'
import type { NoteNameChange } from './meanings-file.ts'
import { inferredChange, isNameChange } from './name-changes.ts'
import { noteAt, type PastNote } from './past-notes.ts'
import type { KeepingPorts, LinkReport } from './ports.ts'
import { Timeline } from './timeline.ts'

export function keepsLinks({ reads = 1 }: { readonly reads?: number | undefined }): boolean {
  return reads >= bundleFormat
}

export class OlderReleases {
  readonly #ports: KeepingPorts
  readonly #links: KeptLinks
  /** The log index of the first change of each note that has not been looked into. */
  readonly #changed = new Map<NoteId, number>()

  constructor(ports: KeepingPorts, links: KeptLinks) {
    this.#ports = ports
    this.#links = links
  }

  get isEmpty(): boolean {
    return this.#changed.size === 0
  }

  onApplied(applied: Applied, index: number): void {
    if (applied.kind !== 'note' || applied.result.kind !== 'applied') return
    const { machine, selfId, isGuest } = this.#ports
    const { client, noteId } = applied.command
    const member = isGuest || client === selfId ? undefined : machine.state.members.get(client)
    const isOlder = member !== undefined && !keepsLinks(member)
    if (isOlder && !this.#changed.has(noteId)) this.#changed.set(noteId, index)
  }

  /** The links to report. */
  async take(): Promise<readonly LinkReport[]> {
    const { index, slices } = this.#ports
    const changed = [...this.#changed]
    this.#changed.clear()
    // Some of these may have arrived during the round.
    await index.waitForNames()
    const versions = new Map<NoteId, PastNote>()
    const changes: NoteNameChange[] = []
    const slice = slices()
    for (const [id, at] of changed) {
      const earlier = await noteAt(this.#ports, id, at - 1)
      const now = index.get(id)
      if (earlier === undefined || now === undefined) continue
      versions.set(id, earlier)
      const before = earlier?.named ?? null
      if (isNameChange(before, { names: now.names, trashed: now.trashed }))
        changes.push(inferredChange(id, before, { step: 1, index: at }))
      await slice()
    }
    const notes = await new Comparison(this.#ports, this.#links, changes).find(changes)
    const reports = notes.flatMap(({ id, redirected }) =>
      redirected.map(({ site: { mark } }) => ({ id, mark })),
    )
    const timeline = new Timeline(this.#ports, changes)
    for (const [id, earlier] of versions) {
      reports.push(...(await this.#doubtfulIn(id, earlier?.markdown ?? '', timeline)))
      await slice()
    }
    return reports
  }

  /** The new links that open a note which their author may not have known, and would open another without it. */
  async #doubtfulIn(id: NoteId, before: string, timeline: Timeline): Promise<LinkReport[]> {
    const { index, notes } = this.#ports
    if (!mayChangeLinks(before, (await notes.markdown(id)) ?? '')) return []
    const sites = this.#links.recognize(id, await this.#links.sitesOf(id))
    const known = pairLinks(sitesIn(before), sites)
    const writtenAt = notes.note(id)?.updatedAt ?? ''
    return sites.flatMap((site) => {
      const placed = { id, link: site.link }
      const now = known.has(site) || site.kept ? undefined : timeline.meaning(placed)
      const own = timeline
        .changesFor(placed)
        .flatMap((change) => (change.kind === 'note' ? change.id : []))
      if (typeof now !== 'string' || own.includes(now)) return []
      const hidden = inferredChange(now, null, { step: 1, index: 0 })
      const rival = timeline.meaning(placed, [hidden])
      const isNewer = (index.get(now)?.names.since ?? '') > writtenAt
      return typeof rival === 'string' && (isNewer || own.includes(rival))
        ? { id, mark: site.mark }
        : []
    })
  }
}
