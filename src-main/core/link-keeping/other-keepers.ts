/** The two requests between devices. */
import { z } from 'zod'
import { pushTo } from '../../../src-shared/basics/collections.ts'
import { type DeviceId, isNoteId, type NoteId } from '../../../src-shared/basics/ids.ts'
import { ok } from '../../../src-shared/basics/outcome.ts'
import { pairLinks, type Site } from './anchors.ts'
import type { KeptLinks } from './kept-links.ts'
import { anchorSchema } from './meanings-file.ts'
import type { KeepingPorts, LinkReport } from './ports.ts'

export const keptLinksRequest = 'links/kept'
export const linkReportRequest = 'links/report'
const requestMs = 5_000
/** More notes are asked for in several requests. */
export const askedNotesMax = 200

const id = z.string().refine(isNoteId)
const questionSchema = z.object({
  ids: z.array(id).max(askedNotesMax),
  isRelayed: z.boolean().optional(),
})
const listedLink = anchorSchema.extend({ isKept: z.boolean() })
const answerSchema = z.object({
  index: z.int().min(0),
  /** It may yet respell a link. */
  isBusy: z.boolean(),
  notes: z.array(z.object({ id, links: z.array(listedLink) })),
})
const reportSchema = z.object({ id, mark: z.string().regex(/^[0-9a-f]{6}$/) })

interface Keeping {
  readonly links: KeptLinks
  /** Resolves when `links` has all that this device has written. */
  record(): Promise<void>
  isBusy(): boolean
}

/** `busy`: a device may still ask or respell, or has applied more. `unheard`: none says so, but a member has not answered. */
export type OthersProgress = 'busy' | 'unheard' | 'done'

type Question = z.infer<typeof questionSchema>
type Answer = z.infer<typeof answerSchema>

export class OtherKeepers {
  readonly #ports: KeepingPorts

  constructor(ports: KeepingPorts, { links, record, isBusy }: Keeping) {
    this.#ports = ports
    ports.peers.on(keptLinksRequest, questionSchema, async ({ ids, isRelayed }, from) => {
      const relayed = isRelayed ? [] : await this.#relay(ids, from)
      await record()
      const notes = ids
        .map((id) => ({
          id,
          links: links.of(id).map(({ mark, around, kept }) => ({
            mark,
            around,
            isKept: kept !== undefined && !kept.isTheirs,
          })),
        }))
        .filter((note) => note.links.length > 0)
      return ok({
        index: Math.max(ports.machine.index, ...relayed.map(({ index }) => index)),
        isBusy: isBusy() || relayed.some((answer) => answer.isBusy),
        notes: [...notes, ...relayed.flatMap((answer) => answer.notes)],
      })
    })
    ports.peers.on(linkReportRequest, reportSchema, async (report) => {
      await ports.report(report)
      return ok(null)
    })
  }

  get areConnected(): boolean {
    return this.#ports.peers.online().length > 0
  }

  /**
   * Asks the connected devices which links of these notes they see to themselves, and catches up with them. They know what those links
   * were written for, which this device could only infer. Returns a search for those links.
   */
  async ask(
    ids: readonly NoteId[],
  ): Promise<(id: NoteId, sites: readonly Site[]) => readonly Site[]> {
    const { peers, machine, conditions } = this.#ports
    const lists = new Map<NoteId, z.infer<typeof listedLink>[][]>()
    let newest = 0
    const asking = peers.online().map(async (peer) => {
      for (let at = 0; at < ids.length; at += askedNotesMax) {
        const answer = await this.#request(peer, { ids: ids.slice(at, at + askedNotesMax) })
        if (answer === undefined) return
        newest = Math.max(newest, answer.index)
        for (const { id, links } of answer.notes) pushTo(lists, id, links)
      }
    })
    await Promise.all(asking)
    await conditions.until(() => machine.index >= newest, requestMs)
    return (id, sites) =>
      (lists.get(id) ?? []).flatMap((links) =>
        [...pairLinks(links, sites)].flatMap(([site, { isKept }]) => (isKept ? site : [])),
      )
  }

  /** Until the others are done, the kept links tell them what they would have to guess. */
  async progress(applied: number): Promise<OthersProgress> {
    const { peers, machine, selfId, isGuest } = this.#ports
    const online = peers.online()
    const answers = await Promise.all(online.map((peer) => this.#request(peer, { ids: [] })))
    if (answers.some((answer) => answer !== undefined && (answer.isBusy || answer.index > applied)))
      return 'busy'
    const hasAnswered = (peer: DeviceId) => answers[online.indexOf(peer)] !== undefined
    // A guest hears of the other members only through its host.
    const areAllHeard = isGuest
      ? online.some(hasAnswered)
      : [...machine.state.members.keys()].every((id) => id === selfId || hasAnswered(id))
    return areAllHeard ? 'done' : 'unheard'
  }

  /** A guest is connected only to its host, which therefore asks in both directions. */
  async #relay(ids: Question['ids'], from: DeviceId): Promise<readonly Answer[]> {
    const { peers, guests } = this.#ports
    const isBeyond = (peer: DeviceId) =>
      peer !== from && [peer, from].some((each) => guests.isAdmitted(each))
    const asking = peers
      .online()
      .filter(isBeyond)
      .map((peer) => this.#request(peer, { ids, isRelayed: true }))
    return (await Promise.all(asking)).flatMap((answer) => answer ?? [])
  }

  async #request(peer: DeviceId, question: Question): Promise<Answer | undefined> {
    const timeoutMs = question.isRelayed ? requestMs / 2 : requestMs
    const response = await this.#ports.peers.request(peer, keptLinksRequest, question, timeoutMs)
    return response.ok ? answerSchema.safeParse(response.value).data : undefined
  }

  /** A guest reports in its host's Activity. False: the host is out of reach. */
  async report(report: LinkReport): Promise<boolean> {
    const { isGuest, peers } = this.#ports
    if (!isGuest) return this.#ports.report(report).then(() => true)
    const [host] = peers.online()
    return (
      host !== undefined && (await peers.request(host, linkReportRequest, report, requestMs)).ok
    )
  }
}
