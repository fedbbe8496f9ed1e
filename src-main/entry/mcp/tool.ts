/** A row of the table of tools, and the arguments that several take. */
import { z } from 'zod'
import { notebookLengthMax } from '../../../src-shared/notes/replicated/limits.ts'
import { isDate } from '../../../src-shared/time/local-time.ts'
import type { DeviceAccess } from './device-access.ts'
import { nameLengthMax, textLengthMax } from './limits.ts'

export interface Tool<Input = never> {
  readonly name: string
  readonly title: string
  /** A constant: nothing from a note may reach it. */
  readonly description: string
  /** `adds`: what was there stays. Only `reads` is offered without `--write`. */
  readonly effect: 'reads' | 'adds' | 'changes'
  /** Calling it again with the same arguments changes nothing more. */
  readonly isIdempotent?: true
  readonly input: z.ZodObject
  run(input: Input, device: DeviceAccess): Promise<string>
}

export function tool<Shape extends z.ZodRawShape>(
  row: Omit<Tool<z.output<z.ZodObject<Shape>>>, 'input'> & { readonly input: Shape },
): Tool {
  return { ...row, input: z.strictObject(row.input) }
}

export const nameArgument = z.string().trim().min(1).max(nameLengthMax)
export const noteArgument = nameArgument.describe('The note’s title, Notebook/Title, or id')
export const textArgument = z.string().max(textLengthMax)
export const dateArgument = z.string().refine(isDate, 'expected a date as YYYY-MM-DD')
export const notebookArgument = z.string().max(notebookLengthMax).transform(notebookName)
export const tagArgument = nameArgument.transform((tag) => tag.replace(/^#/, ''))

/** People and models write a notebook like a folder. */
export function notebookName(path: string): string {
  return path.trim().replace(/^\/|\/$/g, '')
}
