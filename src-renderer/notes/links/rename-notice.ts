import type { Renamed } from '../../../src-shared/ipc/links.ts'
import { inWords, type WindowBridge } from '../../bridge.ts'
import type { Notices } from '../../ui/announce.ts'
import { count } from '../../ui/number-format.ts'

/** Says what was done and in how many notes links were updated, with one Undo for all of it. */
export function announceRename(
  bridge: Pick<WindowBridge, 'call'>,
  notices: Notices,
  done: string,
  { updated, undo }: Renamed,
): void {
  const links = updated.length === 0 ? '' : ` Updated links in ${count(updated.length, 'note')}.`
  if (undo === null) return notices.say(done + links)
  const run = (): void => {
    bridge.call('links/undo', { undo }).then(
      (undone) => undone.ok || notices.say(undone.error.message),
      (error: unknown) => notices.say(inWords(error)),
    )
  }
  notices.say(done + links, { label: 'Undo', run })
}
