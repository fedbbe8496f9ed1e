import { CaseSensitive, Regex, WholeWord } from 'lucide-react'
import { useEffect, useMemo, useRef, useState } from 'react'
import { t } from '../../../src-shared/i18n/translate.ts'
import {
  type PreviewHit,
  type PreviewNote,
  type ReplaceQuery,
  replaceLengthMax,
} from '../../../src-shared/ipc/replace.ts'
import type { Scope } from '../../../src-shared/notes/scope.ts'
import { useBridge } from '../../bridge/bridge.ts'
import { useReadOnlyReason } from '../../bridge/status.ts'
import { useCall } from '../../bridge/use-call.ts'
import { titleOf } from '../../notes/browse.ts'
import { useNotices } from '../../ui/announce.ts'
import { escapeBidi } from '../../ui/bidi.ts'
import { IconButton } from '../../ui/button.tsx'
import { ConfirmActions, Dialog, type DialogProps, first } from '../../ui/dialog.tsx'
import { Field } from '../../ui/field.tsx'
import { ProgressBar } from '../../ui/progress-bar.tsx'
import { HitList } from './hit-list.tsx'
import { replaceHits } from './replace-hits.ts'
import { usePreview } from './use-preview.ts'
import './replace.css'

interface ReplaceDialogProps extends DialogProps {
  readonly start: ReplaceQuery
  readonly scope: Scope
}

const progressGapMs = 250
const noNotes: readonly PreviewNote[] = []
const options = [
  { name: 'caseSensitive', label: t('Match case'), Icon: CaseSensitive },
  { name: 'wholeWord', label: t('Whole words'), Icon: WholeWord },
  { name: 'regex', label: t('Regular expression'), Icon: Regex },
] as const

/** Previews a replacement in the notes of a list, and makes it. Closing the dialog does not stop that. */
export function ReplaceDialog({ start, scope, onClose }: ReplaceDialogProps) {
  const bridge = useBridge()
  const notices = useNotices()
  const readOnlyReason = useReadOnlyReason()
  const [query, setQuery] = useState(start)
  const [running, setRunning] = useState<string | null>(null)
  const [failure, setFailure] = useState<string | null>(null)
  const answer = usePreview(query, scope)
  const preview = answer?.result.ok ? answer.result.value : null
  const notes = preview?.notes ?? noNotes
  const { isChecked, check, chosen } = useChoices(notes)
  const isOpen = useRef(true)
  useEffect(() => {
    isOpen.current = true
    return () => {
      isOpen.current = false
    }
  }, [])
  const change = (part: Partial<ReplaceQuery>): void => {
    setFailure(null)
    setQuery({ ...query, ...part })
  }
  const replace = async (id: string): Promise<void> => {
    setRunning(id)
    const error = await replaceHits(bridge, notices, id, chosen)
    if (error === null) return onClose()
    if (!isOpen.current) notices.report(error)
    setRunning(null)
    setFailure(error)
    setQuery({ ...query })
  }
  const isSearching = query.find !== '' && answer?.query !== query
  const problem = failure ?? (answer?.result.ok === false ? answer.result.error : null)
  const status = (): string => {
    if (running !== null) return t('Replacing…')
    if (isSearching) return t('Searching…')
    if (preview === null) return ''
    if (notes.length === 0) return t('Nothing to replace.')
    return t(
      '{chosen, number} of {hits, plural, one {# match} other {# matches}} in {notes, plural, one {# note} other {# notes}} checked',
      {
        chosen: chosen.length,
        hits: notes.reduce((sum, { hits }) => sum + hits.length, 0),
        notes: notes.length,
      },
    )
  }
  const isReady = running === null && !isSearching && chosen.length > 0
  const title =
    scope.kind === 'all'
      ? t('Replace in all notes')
      : t('Replace in “{place}”', { place: titleOf(scope) })
  const input = { maxLength: replaceLengthMax, spellCheck: false, autoComplete: 'off' }
  return (
    <Dialog title={title} placement="wide" fillsPhone onClose={onClose}>
      <fieldset className="replace-form" disabled={running !== null}>
        <div className="replace-fields">
          <Field
            {...input}
            {...(start.find === '' && first)}
            label={t('Find')}
            value={query.find}
            onChange={(find) => change({ find })}
          >
            {options.map(({ name, label, Icon }) => (
              <IconButton
                key={name}
                label={label}
                pressed={query[name] === true}
                onClick={() => change({ [name]: !query[name] })}
              >
                <Icon size={17} aria-hidden />
              </IconButton>
            ))}
          </Field>
          <Field
            {...input}
            {...(start.find !== '' && first)}
            label={t('Replace with')}
            value={query.replace}
            onChange={(text) => change({ replace: text })}
          />
        </div>
        <div className="replace-status">
          <p role="status">{status()}</p>
          {running === null ? null : <Progress replacement={running} />}
          {problem === null ? null : <p role="alert">{escapeBidi(problem)}</p>}
        </div>
        <HitList notes={notes} isChecked={isChecked} onCheck={check} />
      </fieldset>
      <ConfirmActions
        label={t('Replace')}
        blocked={readOnlyReason ?? (isReady ? null : status() || t('Type a search first.'))}
        onClick={() => preview && void replace(preview.id)}
        cancelLabel={running === null ? t('Cancel') : t('Close')}
        onCancel={onClose}
      />
    </Dialog>
  )
}

/** What the user has checked and unchecked. A choice outlasts its preview, so that correcting the replacement does not undo it. */
function useChoices(notes: readonly PreviewNote[]) {
  const [choices, setChoices] = useState<ReadonlyMap<string, boolean>>(new Map())
  const checked = useMemo(() => {
    const isChosen = (note: PreviewNote, hit: PreviewHit) =>
      choices.get(keyOf(note, hit)) ?? hit.checked
    return new Set(notes.flatMap((note) => note.hits.filter((hit) => isChosen(note, hit))))
  }, [notes, choices])
  return {
    chosen: Array.from(checked, ({ id }) => id),
    isChecked: (hit: PreviewHit): boolean => checked.has(hit),
    check: (note: PreviewNote, hits: readonly PreviewHit[], isChecked: boolean): void =>
      setChoices(
        new Map([...choices, ...hits.map((hit) => [keyOf(note, hit), isChecked] as const)]),
      ),
  }
}

function keyOf({ id }: PreviewNote, { line, offset }: PreviewHit): string {
  return [id, line, offset].join()
}

function Progress({ replacement }: { readonly replacement: string }) {
  const { data } = useCall('replace/progress', { replacement }, { refetchInterval: progressGapMs })
  const { done, total } = data?.progress ?? {}
  return <ProgressBar label={t('Replacing…')} value={done} max={total} />
}
