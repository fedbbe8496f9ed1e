/** For a text or a quoted attribute, in HTML or XML. */
export function escapeMarkup(text: string | null): string {
  return (text ?? '').replace(/[&<>"]/g, (mark) => `&#${mark.charCodeAt(0)};`)
}
