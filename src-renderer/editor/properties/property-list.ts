import { linkInValue } from '../../../src-shared/markdown/front-matter-links.ts'
import { textsOf } from '../../../src-shared/properties/property-edits.ts'
import { readProperties } from '../../../src-shared/properties/property-model.ts'
import { element } from '../../markdown/element.ts'
import { labelOf } from '../../markdown/link-label.ts'

/** The properties of a text as a list to read. Empty properties are left out. */
export function propertyList(text: string): readonly HTMLElement[] {
  const rows = (readProperties(text)?.list ?? []).flatMap((property) => {
    const { name, value, valueSpan } = property
    const values =
      value.kind === 'other' ? [text.slice(valueSpan.from, valueSpan.to)] : textsOf(property)
    const formatted = values.map((each) => {
      const link = linkInValue(each)
      return link === null ? each : labelOf(link)
    })
    return formatted.length === 0
      ? []
      : [element('dt', '', name), element('dd', '', formatted.join(', '))]
  })
  return rows.length === 0 ? [] : [element('dl', 'page-properties', rows)]
}
