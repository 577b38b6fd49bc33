// Typesets a leaflet, with the same heights of lines as its Word file.
#import "book_type.typ": *
#let leading = (measures.line_height - 1) * 1em

#set document(title: book.title, date: auto)
#show: set-type
#show: keep-names
#set page(footer: context if counter(page).final().first() > 1 {
  align(center, text(size: size("small"), counter(page).display("1 / 1", both: true)))
})
#set par(leading: leading, spacing: leading + 3pt)
#show heading: set text(font: face("heiti"), weight: "regular", size: size("body"))
#show heading: set block(above: leading + size("above_heading"), below: leading + 3pt)

#align(center, {
  par(text(font: face("xiaobiaosong"), size: size("leaflet_title"), book.title))
  v(3pt)
  par(text(font: face("kaiti"), size: size("small"), book.subtitle))
})
#let draw-note(words) = { set text(font: face("kaiti"), size: size("small")); par(words) }
#let draw(one) = {
  if one.kind == "heading" {
    heading(level: one.level, one.text)
  } else if one.kind == "text" {
    par(first-line-indent: (amount: 2em, all: true), justify: true, one.text)
  } else if one.kind == "note" {
    draw-note(one.text)
  } else {
    draw-grid(one)
  }
}
#for one in book.body.slice(0, book.kept_from) { draw(one) }
// The signatures stay together on one page, with the end of the text.
#for one in book.body.slice(book.kept_from) { block(width: 100%, sticky: true, draw(one)) }
#if sys.inputs.stand-ins != "" { block(sticky: true, draw-note(sys.inputs.stand-ins)) }
#for line in book.signatures { block(above: leading + size("above_signature"), sticky: true, line) }
