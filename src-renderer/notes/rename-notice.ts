import { t } from '../../src-shared/i18n/translate.ts'
import type { Renamed } from '../../src-shared/ipc/links.ts'
import { errorMessageOf, type WindowBridge } from '../bridge/bridge.ts'
import { type Notices, undoAction } from '../ui/announce.ts'

/** Says what was done and in how many notes links were updated, with one Undo for all of it. */
export function announceRename(
  bridge: Pick<WindowBridge, 'call'>,
  notices: Notices,
  done: string,
  { updated, undo }: Renamed,
): void {
  const links =
    updated.length === 0
      ? ''
      : ` ${t('Updated links in {count, plural, one {# note} other {# notes}}.', { count: updated.length })}`
  if (undo === null) return notices.notify(done + links)
  const run = () => errorMessageOf(bridge.call('links/undo', { undo })).then(notices.report)
  notices.notify(done + links, undoAction(run))
}
