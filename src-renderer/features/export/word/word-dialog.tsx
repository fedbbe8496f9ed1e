/** Save as Word: the options, the progress, and what could not be converted. This module loads when that is first asked for. */
import { type ComponentType, useEffect, useState } from 'react'
import { letterCountries } from '../../../../src-shared/files/paper-size.ts'
import { errorText } from '../../../../src-shared/i18n/fields.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { errorMessage } from '../../../bridge/bridge.ts'
import { escapeBidi } from '../../../ui/bidi.ts'
import { Button } from '../../../ui/button.tsx'
import { Dialog, DialogActions, type DialogProps, first } from '../../../ui/dialog.tsx'
import { Segments } from '../../../ui/segments.tsx'
import { useStore } from '../../../ui/store.ts'
import { createStoredChoice, createStoredFlag } from '../../../ui/stored.ts'
import { type Remark, type RemarkKind, remarkTitles } from './remarks.ts'
import type { PaperSize } from './request.ts'
import { type WordInput, wordFile } from './word-file.ts'
import '../../../ui/progress.css'
import './word-dialog.css'

type Step =
  | { readonly kind: 'options'; readonly problem: string | null }
  | { readonly kind: 'working'; readonly share: number }
  | { readonly kind: 'saved'; readonly name: string; readonly remarks: readonly Remark[] }

const isLetterUsual = letterCountries.includes(new Intl.Locale(navigator.language).region ?? '')
const paperChoice = createStoredChoice<PaperSize>(
  'quire.word.paper',
  isLetterUsual ? ['letter', 'a4'] : ['a4', 'letter'],
)
const contentsChoice = createStoredFlag('quire.word.contents')

export function wordDialog(input: WordInput): ComponentType<DialogProps> {
  return ({ onClose }) => <WordDialog input={input} onClose={onClose} />
}

function WordDialog({ input, onClose }: DialogProps & { readonly input: WordInput }) {
  const paper = useStore(paperChoice)
  const hasContents = useStore(contentsChoice)
  const [step, setStep] = useState<Step>({ kind: 'options', problem: null })
  const [running, setRunning] = useState<AbortController | null>(null)
  // However the dialog goes away, the work ends with it.
  useEffect(() => () => running?.abort(), [running])

  const save = async (): Promise<void> => {
    const { bridge, notices } = input.ports
    const controller = new AbortController()
    setRunning(controller)
    let reached = 0
    const onProgress = (share: number): void => {
      reached = Math.max(reached, share)
      setStep({ kind: 'working', share: reached })
    }
    onProgress(0)
    const { signal } = controller
    const { bytes, remarks } = await wordFile(input, { paper, hasContents, signal, onProgress })
    onProgress(1)
    const saved = await bridge.saveWord(input.title, bytes)
    if (saved.kind === 'cancelled') return setStep({ kind: 'options', problem: null })
    if (saved.kind === 'failed') return setStep({ kind: 'options', problem: errorText(saved) })
    if (remarks.length > 0) return setStep({ kind: 'saved', name: saved.name, remarks })
    onClose()
    notices.notify(t('Saved as {name}.', { name: saved.name }))
  }
  // Cancel takes the place of Save, and would get the second half of a double click.
  const cancel = ({ detail }: { readonly detail: number }): void => {
    if (detail < 2) onClose()
  }
  const fail = (error: unknown): void => {
    const reason = errorMessage(error)
    setStep({ kind: 'options', problem: t('Couldn’t make the Word file: {reason}', { reason }) })
  }

  return (
    <Dialog title={t('Save as Word')} onClose={onClose}>
      <div className="dialog-body word-dialog" tabIndex={step.kind === 'saved' ? 0 : undefined}>
        {step.kind === 'options' && (
          <>
            <label>
              <input
                type="checkbox"
                checked={hasContents}
                onChange={(event) => contentsChoice.set(event.target.checked)}
              />
              {t('Add a table of contents')}
            </label>
            <div className="word-paper">
              <span aria-hidden>{t('Paper size')}</span>
              <Segments
                label={t('Paper size')}
                options={{ a4: t('A4'), letter: t('US Letter') }}
                value={paper}
                onChange={paperChoice.set}
              />
            </div>
            {step.problem !== null && <p role="alert">{step.problem}</p>}
          </>
        )}
        {step.kind === 'working' && (
          <>
            <p role="status">{t('Making the Word file…')}</p>
            <progress
              className="progress-bar"
              aria-label={t('Making the Word file…')}
              value={step.share}
            />
          </>
        )}
        {step.kind === 'saved' && <Remarks name={step.name} remarks={step.remarks} />}
      </div>
      {/* The key gives each step's first button the focus. */}
      <DialogActions key={step.kind}>
        {step.kind !== 'saved' && (
          <Button {...(step.kind === 'working' ? first : {})} onClick={cancel}>
            {t('Cancel')}
          </Button>
        )}
        {step.kind !== 'working' && (
          <Button
            {...first}
            variant="main"
            onClick={step.kind === 'saved' ? onClose : () => void save().catch(fail)}
          >
            {step.kind === 'saved' ? t('Done') : t('Save')}
          </Button>
        )}
      </DialogActions>
    </Dialog>
  )
}

function Remarks({ name, remarks }: Pick<Extract<Step, { kind: 'saved' }>, 'name' | 'remarks'>) {
  const titles = remarkTitles()
  const subjectsOf = (kind: RemarkKind): ReadonlySet<string> =>
    new Set(remarks.filter((each) => each.kind === kind).map(({ subject }) => subject))
  return (
    <>
      <p role="status">
        {t('Saved as {name}. Some parts couldn’t be converted.', { name: escapeBidi(name) })}
      </p>
      {[...new Set(remarks.map(({ kind }) => kind))].map((kind) => (
        <section key={kind}>
          <h3>{titles[kind]}</h3>
          <ul>
            {[...subjectsOf(kind)].map((subject) => (
              <li key={subject}>
                <bdi>{escapeBidi(subject)}</bdi>
              </li>
            ))}
          </ul>
        </section>
      ))}
    </>
  )
}
