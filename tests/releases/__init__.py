"""The data of every stored format, and the record of what programs see. The tests are in tests/operation/releases."""
