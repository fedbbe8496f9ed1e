/** The right side of the version history. */

import type { ChangeSet, Text } from '@codemirror/state'
import { useId, useMemo, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteVersion } from '../../../src-shared/ipc/history.ts'
import { attempt, useBridge } from '../../bridge/bridge.ts'
import type { NameOf } from '../../bridge/status.ts'
import { pictureUrl } from '../../editor/media/embedded-files.ts'
import { ownTitleOf } from '../../editor/title/title-display.ts'
import { difference } from '../../session/difference.ts'
import type { NoteSession } from '../../session/session.ts'
import { asRestoration } from '../../session/undo-groups.ts'
import { Segments } from '../../ui/segments.tsx'
import { until, useStore } from '../../ui/store.ts'
import { useNow } from '../../ui/time.ts'
import { shortTime } from './merge-times.ts'
import { RenderedVersion, type VersionContext } from './rendered-version.tsx'
import { useRestorePreview, useText } from './use-versions.ts'
import { namesOf } from './version-group-list.tsx'
import type { VersionGroup } from './version-groups.ts'
import { VersionText } from './version-text.tsx'

interface ChosenVersionProps {
  /** The note's id. */
  readonly note: string
  readonly session: NoteSession
  readonly versionGroup: VersionGroup
  /** A version within `versionGroup`. */
  readonly version: NoteVersion
  /** Why parts cannot be restored now; null if they can. */
  readonly blocked: string | null
  readonly nameOf: NameOf
  readonly onChoose: (version: NoteVersion) => void
}

/** Shows one version, or compares it with the start of its version group or with the current text. A slider selects the version. */
export function ChosenVersion(props: ChosenVersionProps) {
  const views = {
    rendered: t('Preview'),
    source: t('Source'),
    changes: t('Changes'),
    current: t('Compare with current'),
  }
  const [view, setView] = useState<keyof typeof views>('rendered')
  return (
    <>
      <div className="history-tools">
        {props.versionGroup.versions.length === 1 ? null : <VersionSlider {...props} />}
        <Segments
          label={t('View of this version')}
          options={views}
          value={view}
          onChange={setView}
        />
      </div>
      {view === 'current' ? <ComparisonWithCurrent {...props} /> : null}
      {view === 'changes' ? <WhatChanged {...props} /> : null}
      {view === 'rendered' || view === 'source' ? (
        <WholeText {...props} isRendered={view === 'rendered'} />
      ) : null}
    </>
  )
}

type SliderProps = Pick<ChosenVersionProps, 'versionGroup' | 'version' | 'nameOf' | 'onChoose'>

/** Selects a version of the version group; the oldest is on the left. */
function VersionSlider({ versionGroup, version, nameOf, onChoose }: SliderProps) {
  const id = useId()
  const { versions } = versionGroup
  const at = versions.length - versions.findIndex(({ rev }) => rev === version.rev)
  const label = t('Version {number, number} of {total, number}', {
    number: at,
    total: versions.length,
  })
  const who = namesOf({ devices: [version.deviceId] }, nameOf)
  const when = shortTime(version.at, useNow())
  return (
    <div className="history-slider">
      <label htmlFor={id}>
        {label}
        <span>
          {who}, {when}
        </span>
      </label>
      <input
        id={id}
        type="range"
        min={1}
        max={versions.length}
        value={at}
        aria-valuetext={`${label}, ${who}, ${when}`}
        onChange={(event) => {
          const chosen = versions[versions.length - event.target.valueAsNumber]
          if (chosen !== undefined) onChoose(chosen)
        }}
      />
    </div>
  )
}

interface WholeTextProps extends Pick<ChosenVersionProps, 'note' | 'session' | 'version'> {
  readonly isRendered: boolean
}

function WholeText({ note, session, version, isRendered }: WholeTextProps) {
  const text = useText(note, version)
  const context = useMemo(
    (): VersionContext => ({
      note,
      kind: session.summary.get()?.dataKind,
      ownTitle: () => ownTitleOf(session.state) ?? null,
      pictureUrl: (link) => pictureUrl(session.state, link),
    }),
    [note, session],
  )
  if (text === null) return null
  if (!text.ok) return <p className="history-hint">{text.error}</p>
  return isRendered ? (
    <RenderedVersion context={context} text={text.value} />
  ) : (
    <VersionText before={null} after={text.value} />
  )
}

type WhatChangedProps = Pick<ChosenVersionProps, 'note' | 'versionGroup' | 'version'>

function WhatChanged({ note, versionGroup, version }: WhatChangedProps) {
  const before = useText(note, versionGroup.oldest, versionGroup.oldest.rev - 1)
  const after = useText(note, version)
  if (after === null || before === null) return null
  if (!after.ok) return <p className="history-hint">{after.error}</p>
  // If the earlier text is unavailable, show the version without a diff.
  const known = before.ok ? before.value : null
  return <VersionText before={known} after={after.value} />
}

type ComparisonProps = Pick<ChosenVersionProps, 'note' | 'session' | 'version' | 'blocked'>

function ComparisonWithCurrent({ note, session, version, blocked }: ComparisonProps) {
  useStore(session.edits)
  const bridge = useBridge()
  const then = useRestorePreview(note, version)
  if (then === null) return null
  if (!then.ok) return <p className="history-hint">{then.error}</p>
  const now = session.text
  if (now === then.value.text)
    return <p className="history-hint">{t('This is the same as the current version.')}</p>
  // A part of JSON or YAML may not be valid alone.
  const hasParts = blocked === null && session.summary.get()?.dataKind === undefined
  const pinLinks = async (before: string): Promise<void> => {
    await until(session.status, () => session.status.get().unsent === 0)
    const request = { id: note, rev: version.rev, pending: true, before }
    await attempt(bridge.call('notes/passage-restored', request))
  }
  const restorePart = (visible: Text, part: ChangeSet): void => {
    const before = session.text
    // Others may have written since the text was shown.
    session.change((state) => asRestoration(state, part.map(difference(visible, state.doc))))
    if (then.value.hasMissingLinks) void pinLinks(before)
  }
  return <VersionText before={then.value.text} after={now} onPart={hasParts ? restorePart : null} />
}
