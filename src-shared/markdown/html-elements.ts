/** The one list of the HTML elements that a note may use. The editor, rendered HTML and plain text all read it. */

function rows<Kind>(kind: Kind, names: string): (readonly [string, Kind])[] {
  return names.split(' ').map((name) => [name, kind])
}

/** `isAllowed`: drawn as that element; of the others only the content shows. `separates`: it parts the words around it. */
const elements = new Map([
  ...rows(
    { isAllowed: true, separates: false },
    'a abbr b bdi bdo big cite code del dfn em font i img ins kbd mark q rp rt ruby s samp small span strike strong sub sup time tt u var wbr',
  ),
  ...rows(
    { isAllowed: true, separates: true },
    'blockquote br caption center col colgroup dd details div dl dt figcaption figure h1 h2 h3 h4 h5 h6 hr li ol p pre summary table tbody td tfoot th thead tr ul',
  ),
  ...rows({ isAllowed: false, separates: false }, 'audio embed iframe object picture source video'),
  ...rows(
    { isAllowed: false, separates: true },
    'article aside body footer head header html main nav section',
  ),
])

export const allowedElements: readonly string[] = [...elements].flatMap(([name, { isAllowed }]) =>
  isAllowed ? name : [],
)

/** `name` is in lower case. Any other name in angle brackets, as in `List<String>`, is a word. */
export function htmlElement(
  name: string,
): { readonly isAllowed: boolean; readonly separates: boolean } | undefined {
  return elements.get(name)
}
