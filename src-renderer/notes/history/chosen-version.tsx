import type { ChangeSet, Text } from '@codemirror/state'
import { useEffect, useId, useState } from 'react'
import { errorText } from '../../../src-shared/i18n/fields.ts'
import { t } from '../../../src-shared/i18n/translate.ts'
import type { NoteVersion } from '../../../src-shared/ipc/contract.ts'
import { Button } from '../../ui/button.tsx'
import { useStore } from '../../ui/store.ts'
import { exactTime } from '../../ui/time.ts'
import { asUndoGroup } from '../editor/undo-groups.ts'
import { type Notes, useNotes } from '../notes.ts'
import { difference } from '../session/difference.ts'
import type { NoteSession } from '../session/session.ts'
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
  readonly nameOf: (device: string) => string | null
  readonly onChoose: (version: NoteVersion) => void
}

/** Compares one version with the start of its version group or with the current text. A slider selects the version. */
export function ChosenVersion(props: ChosenVersionProps) {
  const { note, session, versionGroup, version, blocked, nameOf, onChoose } = props
  const [isAgainstNow, compareNow] = useState(false)
  return (
    <>
      <div className="history-tools">
        {versionGroup.versions.length === 1 ? null : (
          <VersionSlider {...{ versionGroup, version, nameOf, onChoose }} />
        )}
        <fieldset className="history-compare">
          <legend className="unseen">{t('Compare this version')}</legend>
          <Button aria-pressed={!isAgainstNow} onClick={() => compareNow(false)}>
            {t('Show changes')}
          </Button>
          <Button aria-pressed={isAgainstNow} onClick={() => compareNow(true)}>
            {t('Compare with current')}
          </Button>
        </fieldset>
      </div>
      {isAgainstNow ? (
        <AgainstNow {...{ note, session, version, blocked }} />
      ) : (
        <WhatChanged {...{ note, versionGroup, version }} />
      )}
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
  return (
    <div className="history-slider">
      <label htmlFor={id}>
        {label}
        <span>
          {who}, {exactTime(version.at)}
        </span>
      </label>
      <input
        id={id}
        type="range"
        min={1}
        max={versions.length}
        value={at}
        aria-valuetext={`${label}, ${who}, ${exactTime(version.at)}`}
        onChange={(event) => {
          const chosen = versions[versions.length - event.target.valueAsNumber]
          if (chosen !== undefined) onChoose(chosen)
        }}
      />
    </div>
  )
}

type WhatChangedProps = Pick<ChosenVersionProps, 'note' | 'versionGroup' | 'version'>

function WhatChanged({ note, versionGroup, version }: WhatChangedProps) {
  const notes = useNotes()
  const before = useText(notes, note, versionGroup.oldest.rev - 1)
  const after = useText(notes, note, version.rev)
  if (after === null || before === null) return null
  if (!after.ok) return <p className="history-aside">{after.label}</p>
  // If the earlier text is unavailable, show the version without a diff.
  const known = before.ok ? before.text : after.text
  return <VersionText before={known} after={after.text} nonce={notes.nonce} />
}

type AgainstNowProps = Pick<ChosenVersionProps, 'note' | 'session' | 'version' | 'blocked'>

function AgainstNow({ note, session, version, blocked }: AgainstNowProps) {
  const notes = useNotes()
  useStore(session.edits)
  const then = useText(notes, note, version.rev)
  if (then === null) return null
  if (!then.ok) return <p className="history-aside">{then.label}</p>
  const now = session.text
  if (now === then.text)
    return <p className="history-aside">{t('This is the same as the current version.')}</p>
  return (
    <VersionText
      before={then.text}
      after={now}
      nonce={notes.nonce}
      onPart={blocked === null ? (shown, changes) => restorePart(session, shown, changes) : null}
    />
  )
}

/** Others may have written since the text was shown. */
function restorePart(session: NoteSession, shown: Text, part: ChangeSet): void {
  session.change((state) => asUndoGroup(state, part.map(difference(shown, state.doc))))
}

type Known =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly label: string }

/** The text at a revision. Keeps the previous result while loading; null before the first result. */
function useText(notes: Notes, note: string, rev: number): Known | null {
  const [known, setKnown] = useState<Known | null>(null)
  useEffect(() => {
    if (rev === 0) return setKnown({ ok: true, text: '' })
    let isCurrent = true
    void notes.history.version(note, rev).then((found) => {
      if (!isCurrent) return
      setKnown(
        found.ok
          ? { ok: true, text: found.value.text }
          : { ok: false, label: errorText(found.error) },
      )
    })
    return () => {
      isCurrent = false
    }
  }, [notes, note, rev])
  return known
}
