/** Finds words in stored bytes, in each form that Quire gives a text on disk. Nothing there is compressed. */

/** Base64 spells a word in three ways, by its offset. The letters at both ends depend on its neighbors. */
function inBase64(word: string): string[] {
  return [0, 1, 2].map((offset) =>
    Buffer.from(' '.repeat(offset) + word)
      .toString('base64')
      .slice(offset === 0 ? 0 : offset + 1, Math.floor(((offset + word.length) * 4) / 3)),
  )
}

function formsOf(word: string): Buffer[] {
  const encoded = [word, Buffer.from(word).toString('hex'), ...inBase64(word)]
  return [...encoded.map((form) => Buffer.from(form)), Buffer.from(word, 'utf16le')]
}

/** The paths of the files that have the word in their bytes or their name. Use a word in lower case: the indexes fold theirs. */
export function filesWithWord(files: Iterable<readonly [string, Buffer]>, word: string): string[] {
  const forms = formsOf(word)
  return [...files].flatMap(([path, bytes]) =>
    forms.some((form) => bytes.includes(form) || path.includes(form.toString())) ? path : [],
  )
}
