/** Notes that show what the editor can draw. */

const fence = '```'

export const everyConstruct = `# Every construct

Plain, **bold**, *italic*, ~~struck~~, \`code\`, ==yellow==, ==🟢green==, an \\*escape\\*, &copy; and <u>underlined</u> <kbd>Ctrl</kbd> H<sub>2</sub>O.
A [[Sourdough|wiki link]], [[Sourdough#Baking]], a [[Missing note]], a [web link](https://example.org), https://example.org/bare and #garden/beds. %%A comment.%%
A formula $e^{i\\pi} + \\vec{v} = 0$, a footnote[^rye] and an aside^[Said in passing.]. ^first

## Lists

- A bullet whose text is long enough to wrap to a second line, where it hangs under its own first word
  - Nested
\t- Deeper, behind a tab
- [ ] An open task whose text is long enough to wrap to a second line, where it hangs as well
- [x] A finished one
- [?] A doubtful one

9. Ninth
10. Tenth

    With a second paragraph
    ${fence}sh
    echo "and code"
    ${fence}

### Quotes and callouts

> A quote with **bold** words
> > and one within it

> [!tip] Feed it the night before
> It should have doubled by morning.
> - a list within
> > [!warning]
> > Nested, without a title.

> [!question]- Folded
> Hidden at first.

> [!custom]+ An unknown type
> $$
> a^2 + b^2 = c^2
> $$

---

${fence}js
// Baker's percentages
const water = (flour) => Math.round(flour * 0.78) + ' g'
${fence}

$$
\\int_0^1 x^2 \\, dx = \\frac{1}{3}
$$

${fence}mermaid
flowchart LR
  Mix --> Rise --> Shape --> Bake
${fence}

<details><summary>More</summary><p style="color: teal">In <b>HTML</b>.</p></details>

Bad: $\\frac{1$ and ![](lost.png)

${fence}mermaid
flowchart LR
  A --> -->
${fence}

- [x] مهمة منتهية
> שלום עולם

[^rye]: Rye has little gluten.
`

/** Fills one screen of the README's picture. */
export const showcase = `# Sourdough, the version that works

The secret is *time*, not technique: a ==slow, cold rise== forgives almost everything. For the fruit loaf, see [[Omas Pflaumenkuchen]]. #recipes

> [!tip] Feed the starter the night before
> If it smells like yoghurt, it is happy. If it smells like nail varnish, **wait a day**.

| Loaf | Flour | Water | In the fridge |
|---|---|--:|--:|
| Weekday | 500 g strong white | 350 g | 12 h |
| Sunday | 300 g white, 200 g rye | 390 g | 18 h |

## This weekend
- [x] Ask Mira for her grandmother's rye
- [ ] Try a wetter dough, with $h = \\tfrac{400}{500} = 80\\,\\%$

${fence}mermaid
flowchart LR
  Mix --> Fold --> Shape --> Bake
${fence}
`
