/** Why a title, a notebook's name or a tag is invalid, as a sentence for the user. Null if it is valid. */
import { t } from '../../src-shared/i18n/translate.ts'
import { validateNotebook } from '../../src-shared/notes/fields.ts'
import { validateTag, validateTitle } from '../../src-shared/notes/replicated/command-check.ts'
import {
  notebookLengthMax,
  tagLengthMax,
  titleLengthMax,
} from '../../src-shared/notes/replicated/limits.ts'

export function titleProblem(title: string): string | null {
  if (validateTitle(title) === null) return null
  if (title.length > titleLengthMax) {
    return t('Titles can have at most {max, number} characters.', { max: titleLengthMax })
  }
  return title.trim() === '' ? t('Enter a name.') : invalidCharacters
}

export function notebookProblem(name: string | null): string | null {
  if (name === null || validateNotebook(name) === null) return null
  if (name !== '' && name.split('/').includes('')) {
    return t('A notebook name needs text before and after each “/”.')
  }
  return nameProblem(name, notebookLengthMax)
}

export function tagProblem(tag: string): string | null {
  return validateTag(tag) === null ? null : nameProblem(tag, tagLengthMax)
}

const invalidCharacters = t('Names can’t contain line breaks or control characters.')

function nameProblem(name: string, max: number): string {
  if (name === '') return t('Enter a name.')
  if (name.length > max) return t('Names can have at most {max, number} characters.', { max })
  return /^ | $/.test(name) ? t('Names can’t start or end with a space.') : invalidCharacters
}
