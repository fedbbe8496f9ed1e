/** [I23] The files that keep the mirror from being up to date although nothing has failed, so that the status can say why. */
import type { Clock } from '../../../src-shared/basics/clock.ts'
import type { Text } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import { ignoreFileProblem, nameTaken } from './errors.ts'
import type { Scanner } from './scanner.ts'
import type { Session } from './session.ts'

/** A file is listed once it has been behind for this long without a break. An emptied file waits less. */
export const overdueMs = 40_000

const changing = message(
  'mirror.changing',
  'It is still being changed or moved. Quire reads it once that has stopped.',
)
const notHere = message(
  'mirror.not-here',
  'Its content hasn’t reached this device yet. Keep the device that has it online.',
)
const notWritten = message('mirror.not-written', 'Quire couldn’t update it yet, and keeps trying.')

/** The paths of the attachments whose content the folder lacks. One that this device skips is not missed. */
export function unwrittenFiles({ layout, records, notes }: Session): readonly string[] {
  return [...layout.files].flatMap(([path, file]) => {
    const written = records.contents.get(path)
    const isSettled = written === undefined ? notes.isSkipped(file) : written.hash === file.hash
    return isSettled ? [] : path
  })
}

export class OverdueFiles {
  readonly #session: Session
  readonly #clock: Clock
  #since = new Map<string, number>()
  #fetchAt = Number.NEGATIVE_INFINITY
  listed: readonly (readonly [string, { readonly reason: Text }])[] = []

  constructor(session: Session, clock: Clock) {
    this.#session = session
    this.#clock = clock
  }

  /** After a round that has done all that it could. */
  async update({ doubts }: Scanner): Promise<void> {
    const { layout, skipped } = this.#session
    this.#fetchReplaced()
    const behind = [
      ...doubts.keys(),
      ...[...layout.dirty].flatMap((id) => layout.pathsOf(id)),
      ...this.#session.unownedPaths(),
      ...unwrittenFiles(this.#session),
    ]
    const now = this.#clock.now()
    this.#since = new Map(behind.map((path) => [path, this.#since.get(path) ?? now]))
    const listed: [string, { reason: Text }][] = []
    for (const [path, since] of this.#since) {
      if (now - since < overdueMs || skipped.has(path)) continue
      listed.push([path, { reason: doubts.has(path) ? changing : await this.#whyUnwritten(path) }])
    }
    this.listed = listed
  }

  /** A file that this device skips stays out of the folder, but an outdated one must not stay in it. */
  #fetchReplaced(): void {
    const { layout, records, notes } = this.#session
    if (this.#clock.now() < this.#fetchAt) return
    for (const [path, file] of layout.files) {
      if (!notes.isSkipped(file) || (records.contents.get(path) ?? file).hash === file.hash)
        continue
      this.#fetchAt = this.#clock.now() + overdueMs
      notes.fetchSkipped(file)
    }
  }

  async #whyUnwritten(path: string): Promise<Text> {
    const { layout, records, notes, folder } = this.#session
    const file = layout.files.get(path)
    if (file !== undefined && !(await notes.files().isHere(file))) return notHere
    // A scan passes over a hard link to a recorded file, and over all behind a symbolic link.
    const isTaken =
      !records.contents.has(path) && (await folder.find(path).catch(ignoreFileProblem))
    return isTaken ? nameTaken : notWritten
  }
}
