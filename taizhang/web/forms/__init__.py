"""The pages on which offices send collection forms and organisations answer them, and the burden meter.

Begin with `views/forms.py` for the office, and `views/answers.py` for those who answer. The API and the pages of
`taizhang.web.filling` build on these views, and on `lookups.py` and `forms.py`.
"""
