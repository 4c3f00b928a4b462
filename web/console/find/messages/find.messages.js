// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./find.en.js";
import { ko } from "./find.ko.js";

export const messages = catalogue(en, ko);
