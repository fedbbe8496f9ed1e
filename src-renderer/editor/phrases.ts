/** The texts that CodeMirror itself shows or announces. It replaces `$` with a number, so they cannot have plurals. */
import { EditorState } from '@codemirror/state'
import { t } from '../../src-shared/i18n/translate.ts'

const number = '$'

export const editorPhrases = EditorState.phrases.of({
  '$ unchanged lines': t('Unchanged lines: {number}', { number }),
  Completions: t('Suggestions'),
  'Control character': t('Control character'),
  'Selection deleted': t('Selection deleted'),
  'current match': t('Current match'),
  'on line': t('on line'),
  'replaced $ matches': t('Matches replaced: {number}', { number }),
  'replaced match on line $': t('Replaced the match on line {number}', { number }),
})
