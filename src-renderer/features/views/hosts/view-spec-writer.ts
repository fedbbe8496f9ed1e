import { fail, type Outcome, ok } from '../../../../src-shared/basics/outcome.ts'
import { t } from '../../../../src-shared/i18n/translate.ts'
import { rewrite, type ViewSpecChange } from '../../../../src-shared/views/editing/rewrite.ts'

/** Changes a view spec where it is stored: in a fence, or in a file. */
export interface ViewSpecWriter {
  /** Changes the YAML as it is now. Returns why that failed, or null. */
  change(change: ViewSpecChange): string | null
  /** False if there is nothing to take back, or somebody has changed the view spec since. */
  undo(): boolean
}

/** The new YAML, or a message for the user. */
export function applyViewSpecChange(
  source: string,
  change: ViewSpecChange,
): Outcome<string, string> {
  const text = rewrite(source, change)
  return text === null ? fail(cannotChange()) : ok(text)
}

export function cannotChange(): string {
  return t('This change can’t be made here. Edit the view’s YAML instead.')
}
