import { Lock } from '../../../src-shared/basics/lock.ts'
import { ConditionWaiter } from '../../logic/scheduling/condition-waiter.ts'
import type { Disk } from '../../storage/disk/disk.ts'
import { removeIfThere, writeAll } from '../../storage/disk/durable.ts'
import { type Extracted, type ExtractionPorts, extract } from './extraction.ts'
import { overtakingLimits, type PdfLimits } from './limits.ts'
import { PdfReader, type ReaderPorts } from './reader.ts'
import { StoredText } from './stored-text.ts'
import { encodeText, type Head, type PdfText } from './text-codec.ts'
import { textDir, textFileOf } from './text-dir.ts'

/** A PDF, or a picture, which counts as a PDF of one page. */
export interface Pdf {
  readonly hash: string
  readonly size: number
  readonly isPicture: boolean
  /** This device fetches it only on request, so nothing waits for its text. */
  readonly isSkipped: boolean
  /** When it was last added, in ISO 8601. */
  readonly addedAt: string
  /** Of its names outside the trash. */
  readonly paths: readonly string[]
}

export interface CachePorts extends ReaderPorts, ExtractionPorts {
  readonly disk: Disk
  /** By hash. The same object until the files change. */
  pdfs(): ReadonlyMap<string, Pdf>
  isHere(hash: string): boolean
  /** The languages in which pictures and scans are recognized, such as `eng+deu`. Undefined: they are not. */
  languages(): string | undefined
  /** Nothing is recognized meanwhile. */
  isPaused(): boolean
  /** How long it is until the device counts as idle, in ms. */
  busyMs(): number
  /** A PDF was read. */
  changed(): void
}

/** Once a PDF has taken this long, the others go on in a second process, with less memory [P11]. */
export const overtakeMs = 2_000
export const processesMax = 2
/** A PDF during which the device's process ended this often is given up [P14]. */
export const attemptsMax = 3
/** The machine may have been busy, so a PDF that ran out of time is read once more, after the next start. */
export const slowAttemptsMax = 2
/** A kill from outside looks like the watchdog's, so a PDF whose reader died is read once more, at once [P11]. */
const killedAttemptsMax = 2
/** A search waits for the bytes of a PDF until its name has been known for this long. */
export const arrivalMsMax = 5_000
/** The index of some thirty words. */
const strayIndexBytesMax = 256

interface Lane {
  readonly limits: PdfLimits
  readonly reader: PdfReader
}

interface Unread {
  readonly attempts: number
  /** When it was first seen. */
  readonly since: number
  /** It has exceeded the limits of the second process, or the first has died on it. */
  readonly isHeavy?: true
  /** Its text is to be recognized: it is a picture, or a PDF with a scanned page. */
  readonly isScan: boolean
}

interface Job {
  readonly lane: Lane
  readonly isScan: boolean
  readonly began: number
  readonly abort: AbortController
  readonly done: Promise<void>
}

/** PDFs with a text of their own, these and all pictures and scans, or one picture. */
type Wanted =
  { readonly kind: 'pdfs' | 'all' } | { readonly kind: 'picture'; readonly hash: string }

const failure: Extracted = { pages: 0, reason: 'failed', text: null }

/** The texts of the PDFs: finds those on disk, and reads the other PDFs, the smallest first. Then come pictures and scans [P20]. */
export class TextCache {
  readonly #ports: CachePorts
  readonly #first: Lane
  readonly #second: Lane
  readonly #conditions: ConditionWaiter
  readonly #texts = new Map<string, StoredText>()
  readonly #unread = new Map<string, Unread>()
  readonly #jobs = new Map<string, Job>()
  readonly #lock = new Lock()
  /** What each waiting request waits for. */
  readonly #waiting = new Set<Wanted>()
  #languages: string | undefined
  #stopTimer: () => void = () => undefined
  #isClosed = false

  constructor(ports: CachePorts) {
    this.#ports = ports
    const laneWith = (limits: PdfLimits) => ({
      limits,
      reader: new PdfReader({ ...ports, limits }),
    })
    this.#first = laneWith(ports.limits)
    this.#second = laneWith(overtakingLimits(ports.limits))
    this.#conditions = new ConditionWaiter(ports.clock)
  }

  /** Undefined: not read yet. */
  get(hash: string): StoredText | undefined {
    const text = this.#texts.get(hash)
    return text?.isBroken ? undefined : text
  }

  /** A scan keeps the text that it has until its turn comes. */
  awaitsRecognition(hash: string): boolean {
    return this.#unread.get(hash)?.isScan ?? false
  }

  /** Whether it is a picture or a scan, read or not. */
  isScan(hash: string): boolean {
    return this.awaitsRecognition(hash) || isOfScan(this.get(hash)?.head)
  }

  /** Follows the files. When it resolves, nothing is being written for a PDF that is gone. */
  refresh(): Promise<void> {
    return this.#lock.run(() => this.#refresh())
  }

  /** Reads without waiting for idle time, until what is awaited is read or the time is over. */
  async finish(ms: number, awaited: Wanted): Promise<void> {
    const { clock } = this.#ports
    const deadline = clock.now() + ms
    this.#waiting.add(awaited)
    this.#schedule()
    // In steps, because the wait for missing bytes ends without an event.
    while (!this.#isClosed && this.#isWorthWaiting(awaited) && clock.now() < deadline) {
      const stepMs = Math.min(deadline - clock.now(), 500)
      await this.#conditions.until(() => !this.#isWorthWaiting(awaited), stepMs)
      await this.refresh()
    }
    this.#waiting.delete(awaited)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#stopTimer()
    this.#conditions.close()
    await this.#lock.settled()
    await this.#stop([...this.#jobs.values()])
    this.#endIdleProcesses()
  }

  #endIdleProcesses(): void {
    for (const { reader } of [this.#first, this.#second]) reader.endIdleProcess()
  }

  async #refresh(): Promise<void> {
    if (this.#languages !== this.#ports.languages()) await this.#changeLanguages()
    const pdfs = this.#ports.pdfs()
    const mayGoOn = (hash: string) => pdfs.has(hash) && !this.#isPaused(hash)
    await this.#stop([...this.#jobs].flatMap(([hash, job]) => (mayGoOn(hash) ? [] : job)))
    for (const known of [this.#texts, this.#unread])
      for (const hash of known.keys()) if (!pdfs.has(hash)) known.delete(hash)
    for (const [hash, pdf] of pdfs) {
      if (this.#isClosed) return
      if (this.get(hash) !== undefined || this.#unread.has(hash)) continue
      const text = this.#texts.delete(hash) ? null : await StoredText.open(this.#ports.disk, hash)
      this.#adopt(pdf, text)
    }
    this.#schedule()
  }

  /** Forgets what depends on the languages, so that it is looked up on the disk again. */
  async #changeLanguages(): Promise<void> {
    this.#languages = undefined
    await this.#stop([...this.#jobs.values()].filter(({ isScan }) => isScan))
    for (const [hash, { isScan }] of this.#unread) if (isScan) this.#unread.delete(hash)
    for (const [hash, { head }] of this.#texts) if (isOfScan(head)) this.#texts.delete(hash)
    this.#languages = this.#ports.languages()
  }

  /** Takes what the disk has of a file, and queues the file unless that is all there is to read. */
  #adopt({ hash, isPicture }: Pdf, text: StoredText | null): void {
    const isScan = isPicture || (this.#languages !== undefined && isOfScan(text?.head))
    const hasLanguages =
      text !== null && text.head.languages === (isScan ? this.#languages : undefined)
    const isCurrent = hasLanguages && !(text.head.isOutdated && mayGainWords(text.head, isPicture))
    const isRead = text !== null && isFinal(text.head)
    if (isRead ? hasLanguages || isScan : isScan && text?.head.index)
      this.#texts.set(hash, text as StoredText)
    if (isRead && isCurrent) return
    const attempts = isCurrent ? text.head.attempts : 0
    this.#unread.set(hash, { attempts, since: this.#ports.clock.now(), isScan })
  }

  /** A picture that is asked for by itself is read on battery too. */
  #isPaused(hash: string): boolean {
    if (!this.awaitsRecognition(hash)) return false
    return this.#languages === undefined || (this.#ports.isPaused() && !this.#isAskedFor(hash))
  }

  #isAskedFor(hash: string): boolean {
    return [...this.#waiting].some((each) => each.kind === 'picture' && each.hash === hash)
  }

  #isAmong(awaited: Wanted, hash: string): boolean {
    if (awaited.kind === 'picture') return awaited.hash === hash
    return awaited.kind === 'all' || !this.awaitsRecognition(hash)
  }

  async #stop(jobs: readonly Job[]): Promise<void> {
    for (const { abort } of jobs) abort.abort()
    await Promise.all(jobs.map(({ done }) => done))
  }

  /** The unread files outside the trash that may be read now. */
  #due(): Pdf[] {
    const pdfs = this.#ports.pdfs()
    return [...this.#unread.keys()]
      .flatMap((hash) => pdfs.get(hash) ?? [])
      .filter(
        ({ hash, paths, isSkipped }) => paths.length > 0 && !isSkipped && !this.#isPaused(hash),
      )
  }

  #isWorthWaiting(awaited: Wanted): boolean {
    const { clock, isHere } = this.#ports
    const isNew = (hash: string) =>
      clock.now() - (this.#unread.get(hash)?.since ?? 0) < arrivalMsMax
    return this.#due().some(
      ({ hash }) => this.#isAmong(awaited, hash) && (isHere(hash) || isNew(hash)),
    )
  }

  /** The smallest PDF. Else the newest picture or scan, but only if nothing else is being read [P20]. */
  #next(isOvertaking: boolean): Pdf | undefined {
    const due = this.#due().filter(({ hash }) => this.#ports.isHere(hash) && !this.#jobs.has(hash))
    const [smallest] = due
      .filter(({ hash }) => !this.awaitsRecognition(hash))
      .filter(({ hash }) => !(isOvertaking && this.#unread.get(hash)?.isHeavy))
      .sort((a, b) => a.size - b.size)
    if (smallest !== undefined || this.#jobs.size > 0 || due.length === 0) return smallest
    return (
      due.find(({ hash }) => this.#isAskedFor(hash)) ??
      due.reduce((newest, each) => (each.addedAt >= newest.addedAt ? each : newest))
    )
  }

  #schedule(): void {
    const { clock, busyMs } = this.#ports
    this.#stopTimer()
    if (this.#isClosed || this.#jobs.size >= processesMax) return
    const isOvertaking = [...this.#jobs.values()].some(({ lane }) => lane === this.#first)
    const lane = isOvertaking ? this.#second : this.#first
    const next = this.#next(isOvertaking)
    if (next === undefined) return void this.#endIdleProcesses()
    const delayMs = Math.max(
      [...this.#waiting].some((each) => this.#isAmong(each, next.hash)) ? 0 : busyMs(),
      ...Array.from(this.#jobs.values(), ({ began }) => began + overtakeMs - clock.now()),
    )
    if (delayMs > 0) {
      this.#stopTimer = clock.after(delayMs, () => this.#schedule())
      return
    }
    const abort = new AbortController()
    const isScan = this.awaitsRecognition(next.hash)
    const done = this.#read(next, lane, abort.signal).finally(() => {
      this.#jobs.delete(next.hash)
      this.#conditions.check()
      this.#schedule()
    })
    this.#jobs.set(next.hash, { lane, isScan, began: clock.now(), abort, done })
    this.#stopTimer = clock.after(overtakeMs, () => this.#schedule())
  }

  async #read(pdf: Pdf, lane: Lane, signal: AbortSignal): Promise<void> {
    const { hash, isPicture } = pdf
    const { attempts: before = 0, since = 0, isScan = false } = this.#unread.get(hash) ?? {}
    const languages = isScan ? this.#languages : undefined
    // What is known of the file stays searchable meanwhile, and on the disk [P21].
    const former = (await this.get(hash)?.whole()) ?? null
    const encodeAttempt = (attempts: number, text: PdfText | null) =>
      encodeText(hash, { pages: 0, reason: 'failed', attempts, languages }, text)
    if (former === null) this.#texts.delete(hash)
    else this.#texts.set(hash, StoredText.inMemory(hash, former.file))
    await this.#write(hash, encodeAttempt(before + 1, former))
    const extracted = await extract(
      { ...this.#ports, limits: lane.limits },
      lane.reader,
      pdf,
      signal,
      languages === undefined ? undefined : { languages, isPicture },
      former,
    ).catch((error: unknown) => {
      if (!signal.aborted) this.#ports.warn(`cannot read ${hash}: ${String(error)}`)
      return failure
    })
    const isHeavy = lane === this.#second && extracted?.reason === 'too-large'
    // None of these is the PDF's fault, so the attempt does not count.
    if (signal.aborted || isHeavy || extracted === null || extracted.reason === 'failed') {
      const restored = await this.#write(hash, former?.file ?? encodeAttempt(before, null))
      if (former !== null && restored !== null) this.#texts.set(hash, restored)
    }
    if (signal.aborted || (extracted === null && !this.#ports.isHere(hash))) return
    if (isHeavy) return void this.#unread.set(hash, { attempts: before, since, isScan, isHeavy })
    const { text, wasKilled, ...reading } = extracted ?? failure
    if (wasKilled && before + 1 < killedAttemptsMax)
      return void this.#unread.set(hash, { attempts: before + 1, since, isScan, isHeavy: true })
    const kept = reading.reason === 'failed' ? former : null
    const bytes = encodeText(hash, { ...reading, attempts: before + 1, languages }, text ?? kept)
    const stored = reading.reason === 'failed' ? null : await this.#write(hash, bytes)
    const { heldBytesMax } = this.#ports.limits
    this.#texts.delete(hash)
    const held = [...this.#texts.values()].reduce((sum, each) => sum + each.heldBytes, bytes.length)
    this.#texts.set(
      hash,
      stored ??
        StoredText.inMemory(hash, held <= heldBytesMax ? bytes : encodeAttempt(before, null)),
    )
    this.#unread.delete(hash)
    if (!isScan && reading.reason === 'scanned' && this.#languages !== undefined)
      this.#unread.set(hash, { attempts: 0, since, isScan: true })
    this.#ports.changed()
  }

  /** Nothing is synced: what a crash leaves of a file fails a checksum. Null: the disk did not take it. */
  async #write(hash: string, bytes: Uint8Array): Promise<StoredText | null> {
    const { disk, warn } = this.#ports
    const file = textFileOf(hash)
    try {
      await disk.makeDir(textDir)
      await removeIfThere(disk, file)
      await writeAll(disk, file, 0, bytes)
      return await StoredText.open(disk, hash)
    } catch (error) {
      warn(`cannot store a text: ${String(error)}`)
      // On a full disk the notes need the room.
      await removeIfThere(disk, file).catch(() => undefined)
      return null
    }
  }
}

/** It was recognized, or found to need that. */
function isOfScan(head: Head | undefined): boolean {
  return head?.languages !== undefined || head?.reason === 'scanned'
}

/** Whether the current rules may find what the former ones missed. Of a turned picture, those made a few stray words at most. */
function mayGainWords({ index }: Head, isPicture: boolean): boolean {
  return !isPicture || index === null || index.to - index.from <= strayIndexBytesMax
}

function isFinal({ reason, attempts }: Head): boolean {
  if (reason === 'too-slow') return attempts >= slowAttemptsMax
  return reason !== 'failed' || attempts >= attemptsMax
}
