"""Checks that the API's xlsx lists keep payment references and seat ids as literal text, and amounts as numbers."""

import io
import sys

import openpyxl
from service import REFERENCES, sell, send, serving


def cells(name, after):
    book = openpyxl.load_workbook(io.BytesIO(send("GET", f"/v1/openings/gala/{name}?format=xlsx&after={after}")))
    header, *rows = book[name].iter_rows()
    return [{title.value: cell for title, cell in zip(header, row, strict=True)} for row in rows]


with serving(sys.argv[1]):
    as_of = sell("gala")
    bookings = cells("bookings", as_of)
    assert {row["seats"].value: row["payment_reference"].value for row in bookings} == REFERENCES
    assert {row["payment_reference"].data_type for row in bookings} == {"s"}, "references must be text, not formulas"
    assert [row["amount"].value for row in bookings] == [19.5, 19.5]
    assert len(cells("holds", as_of)) == len(REFERENCES)
    assert cells("refunds", as_of) == []
