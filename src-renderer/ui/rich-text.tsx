import { createElement, Fragment, type ReactNode } from 'react'
import { type TextParams, t } from '../../src-shared/i18n/translate.ts'

/** A noncharacter: it marks where an element goes. */
const mark = '\uFFFF'

/** A translated sentence with elements in it: `richText('Press {key} to search', { key: <kbd>K</kbd> })`. */
export function richText(
  english: string,
  elements: Readonly<Record<string, ReactNode>>,
  params: TextParams = {},
): ReactNode {
  const marks = Object.keys(elements).map((name) => [name, `${mark}${name}${mark}`])
  const parts = t(english, { ...params, ...Object.fromEntries(marks) }).split(mark)
  const nodes = parts.map((part, at) =>
    at % 2 === 1 && Object.hasOwn(elements, part) ? elements[part] : part,
  )
  return createElement(Fragment, null, ...nodes)
}
