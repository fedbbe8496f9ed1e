/** What the report says about a document from Word, as a file or as HTML. */
import { type Message, message } from '../../../../src-shared/i18n/message.ts'
import { formatNames, warning } from '../../../core/note-files/reading/report-lines.ts'
import type { ImportItem } from '../importer.ts'

export interface WordFindings {
  hasTrackedChanges: boolean
  /** The characters of each. */
  readonly unconvertedEquations: string[]
  /** Objects of Equation Editor 3 or MathType. */
  equationPictures: number
  hasInexactNumbers: boolean
  hasNumberFields: boolean
}

export function noFindings(): WordFindings {
  return {
    hasTrackedChanges: false,
    unconvertedEquations: [],
    equationPictures: 0,
    hasInexactNumbers: false,
    hasNumberFields: false,
  }
}

export function wordReport(path: string, findings: WordFindings): ImportItem[] {
  const { unconvertedEquations: equations, equationPictures } = findings
  const reasons: (Message | false)[] = [
    findings.hasTrackedChanges &&
      message(
        'import.word-tracked-changes',
        'It has tracked changes that nobody has accepted yet. Deleted text is struck out, and inserted text is highlighted.',
      ),
    equations.length > 0 &&
      message(
        'import.word-equations',
        '{count, plural, one {# equation} other {# equations}} couldn’t become a formula, and only the characters were kept: {equations}.',
        { count: equations.length, equations: formatNames(equations) },
      ),
    equationPictures > 0 &&
      message(
        'import.word-equation-pictures',
        '{count, plural, one {# equation is} other {# equations are}} from MathType or Word’s former editor, and only the pictures were kept.',
        { count: equationPictures },
      ),
    findings.hasInexactNumbers &&
      message(
        'import.word-number-format',
        'Some paragraphs are numbered in words or letters that Quire doesn’t know. They have the same numbers in digits.',
      ),
    findings.hasNumberFields &&
      message(
        'import.word-number-fields',
        'The numbers of its AUTONUM and LISTNUM fields aren’t stored in the file, and are missing.',
      ),
  ]
  return reasons.flatMap((reason) => (reason ? [warning(path, reason)] : []))
}
