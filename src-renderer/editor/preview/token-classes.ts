import { syntaxHighlighting } from '@codemirror/language'
import { tagHighlighter, tags } from '@lezer/highlight'

/** Classes for Markdown's marks and for the tokens of code. */
export const tokenClasses = syntaxHighlighting(
  tagHighlighter([
    { tag: [tags.processingInstruction, tags.contentSeparator, tags.labelName], class: 'md-mark' },
    { tag: tags.url, class: 'md-address' },
    {
      tag: [tags.lineComment, tags.blockComment, tags.docComment, tags.comment],
      class: 'code-comment',
    },
    { tag: [tags.keyword, tags.modifier, tags.operatorKeyword, tags.tagName], class: 'code-word' },
    {
      tag: [tags.string, tags.special(tags.string), tags.regexp, tags.inserted],
      class: 'code-string',
    },
    { tag: [tags.number, tags.bool, tags.null, tags.deleted], class: 'code-number' },
    { tag: [tags.typeName, tags.className, tags.attributeName], class: 'code-type' },
    {
      tag: [
        tags.function(tags.variableName),
        tags.function(tags.propertyName),
        tags.definition(tags.variableName),
      ],
      class: 'code-name',
    },
  ]),
)
